package io.doudou.cli.pack;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the calls with which a service treats the JVM as its own. It reads the project's classes
 * that the main class leads to, so that a tool beside the service is no obstacle.
 */
record ProcessWideCode(Service service) {

    /** For methods such as {@code java/lang/System.exit}: the rest of a sentence. */
    private static final Map<Pattern, String> HARMS =
            Map.of(
                    Pattern.compile("java/lang/(System|Runtime)\\.(exit|halt)"),
                    "would end all services at once; throw an exception",
                    Pattern.compile(
                            "java/lang/System\\.(set|clear)\\w+"
                                + "|javax?/(lang|util|net)/[\\w/]+\\.setDefault"
                                + "(|UncaughtExceptionHandler|HostnameVerifier|SSLSocketFactory)"
                                + "|java/security/Security\\.(setProperty|insertProviderAt)"),
                    "would change all services; remove it, or set the value for all in JAVA_OPTS",
                    Pattern.compile(
                            "java/lang/System\\.getenv"
                                    + "|io/doudou/option/Settings\\.(load|read|ofProperties)"
                                    + "|io/doudou/client/RemoteServices\\.from"),
                    "would miss the service's own settings; take them from app.settings()",
                    Pattern.compile(
                            "io/doudou/app/Application\\.(with|onFreePort)"
                                    + "|org/springframework/boot/SpringApplication\\.run"),
                    "would start beside the system; main must call Application.from(args)");

    /** One sentence for each class and method. */
    List<String> uses() {
        var sentences = new TreeSet<String>();
        var main = service.mainClass().replace('.', '/');
        var seen = new HashSet<>(List.of(main));
        var open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            for (var type : own(open.remove()).stream().toList()) {
                for (var entry : type.constantPool()) {
                    if (entry instanceof ClassEntry other && seen.add(other.asInternalName())) {
                        open.add(other.asInternalName());
                    } else if (entry instanceof MemberRefEntry member) {
                        harms(type, member).forEach(sentences::add);
                    }
                }
            }
        }
        return List.copyOf(sentences);
    }

    private Optional<ClassModel> own(String type) {
        return service.ownClasses().stream()
                .filter(_ -> !type.startsWith("["))
                .map(it -> it.resolve(type + ".class"))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> ClassFile.of().parse(FileTree.read(file)));
    }

    private Stream<String> harms(ClassModel type, MemberRefEntry member) {
        var method = member.owner().asInternalName() + "." + member.name().stringValue();
        return HARMS.entrySet().stream()
                .filter(it -> it.getKey().matcher(method).matches())
                .map(
                        it ->
                                "%s calls %s in %s, which %s"
                                        .formatted(
                                                SystemPacking.nameOf(service),
                                                method.substring(method.lastIndexOf('/') + 1),
                                                type.thisClass().asInternalName().replace('/', '.'),
                                                it.getValue()));
    }
}
