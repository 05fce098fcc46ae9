package io.doudou.cli.pack;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the calls with which the classes of a service treat the JVM as their own. */
record ProcessWideCode(String service, List<ClassModel> classes) {

    /** For methods such as {@code java/lang/System.exit}: the rest of a sentence. */
    private static final Map<Pattern, String> HARMS =
            Map.of(
                    Pattern.compile("java/lang/(System|Runtime)\\.(exit|halt)"),
                    "would end all services at once; throw an exception",
                    Pattern.compile(
                            "java/lang/System\\.(set|clear)\\w+"
                                + "|javax?/(lang|util|net)/[\\w/]+\\.setDefault"
                                + "(|UncaughtExceptionHandler|HostnameVerifier|SSLSocketFactory)"
                                + "|java/util/logging/LogManager\\.(reset|readConfiguration)"
                                + "|java/security/Security\\.(setProperty|insertProviderAt)"),
                    "would change all services; remove it, or set the value for all in JAVA_OPTS",
                    Pattern.compile(
                            "java/lang/System\\.getenv"
                                    + "|io/doudou/option/Settings\\.(load|read|ofProperties)"
                                    + "|io/doudou/client/RemoteServices\\.from"),
                    "would miss the service's own settings; take them from app.settings()",
                    Pattern.compile("java/lang/ClassLoader\\.getSystemResource\\w*"),
                    "would miss the service's own resources; ask one of its classes",
                    Pattern.compile(
                            "io/doudou/app/Application\\.(with|onFreePort)"
                                    + "|org/springframework/boot/SpringApplication\\.run"),
                    "would start beside the system; main must call Application.from(args)");

    /** One sentence for each class and method. */
    List<String> uses() {
        var sentences = new TreeSet<String>();
        for (var type : classes) {
            for (var entry : type.constantPool()) {
                if (entry instanceof MemberRefEntry member) {
                    harms(type, member).forEach(sentences::add);
                }
            }
        }
        return List.copyOf(sentences);
    }

    private Stream<String> harms(ClassModel type, MemberRefEntry member) {
        var method = member.owner().asInternalName() + "." + member.name().stringValue();
        return HARMS.entrySet().stream()
                .filter(it -> it.getKey().matcher(method).matches())
                .map(it ->
                        "%s calls %s in %s, which %s"
                                .formatted(
                                        service,
                                        method.substring(method.lastIndexOf('/') + 1),
                                        type.thisClass().asInternalName().replace('/', '.'),
                                        it.getValue()));
    }
}
