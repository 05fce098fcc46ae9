package io.doudou.cli.pack;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the relative paths that are written in code. Apart, each service has a working directory of
 * its own; in one process, two services would overwrite each other's files.
 */
final class RelativePaths {

    private static final Pattern FILE_CLASS =
            Pattern.compile(
                    "java/io/(File(|Reader|Writer|InputStream|OutputStream)|RandomAccessFile"
                            + "|PrintWriter|PrintStream)");
    private static final Pattern PATH_METHOD = Pattern.compile("java/nio/file/(Path.of|Paths.get)");

    /** Stands for a value in the recipe of a concatenation. */
    private static final char VALUE = 1;

    private RelativePaths() {}

    /**
     * One sentence for each path of a service that is, or has, a path of another.
     *
     * @param programs the classes of each, by its name
     */
    static List<String> shared(Map<String, List<ClassModel>> programs) {
        var sentences = new TreeSet<String>();
        var earlier = new ArrayList<Map.Entry<String, String>>();
        for (var program : programs.entrySet()) {
            var own = in(program.getValue());
            for (var other : earlier) {
                own.stream()
                        .filter(it -> overlap(it, other.getValue()))
                        .map(it -> it.length() < other.getValue().length() ? it : other.getValue())
                        .map(it -> sentence(other.getKey(), program.getKey(), it))
                        .forEach(sentences::add);
            }
            own.forEach(path -> earlier.add(Map.entry(program.getKey(), path)));
        }
        return List.copyOf(sentences);
    }

    private static boolean overlap(String one, String other) {
        return (one + "/").startsWith(other + "/") || other.startsWith(one + "/");
    }

    private static String sentence(String one, String other, String path) {
        return "%s and %s both have the path %s in their code, and would share its files; give each its own, such as \"%s/%s\""
                .formatted(one, other, path, one, path);
    }

    private static Set<String> in(List<ClassModel> classes) {
        var paths = new TreeSet<String>();
        classes.stream()
                .flatMap(type -> type.methods().stream())
                .flatMap(method -> method.code().stream())
                .flatMap(code -> texts(code).stream())
                .map(RelativePaths::knownPart)
                .filter(path -> !path.matches("|\\.|/.*|\\w:.*"))
                .forEach(paths::add);
        return paths;
    }

    /** Up to the folder of the first value. */
    private static String knownPart(String text) {
        var path = text.replace('\\', '/').replaceFirst("^(\\./)+", "");
        int value = path.indexOf(VALUE);
        int slash = path.lastIndexOf('/', value);
        return value < 0 || slash < 0
                ? path.replaceAll(VALUE + ".*|(?<=.)/$", "")
                : path.substring(0, slash);
    }

    /** The first arguments, as far as they are written at the call. */
    private static List<String> texts(CodeModel code) {
        var all =
                code.elementStream()
                        .filter(Instruction.class::isInstance)
                        .map(Instruction.class::cast)
                        .toList();
        var texts = new ArrayList<String>();
        var beforeArray = "";
        for (int i = 2; i < all.size(); i++) {
            var earlier = all.get(i - 2);
            switch (all.get(i)) {
                // The further arguments of Path.of: their number, then their array.
                case NewReferenceArrayInstruction _ -> beforeArray = text(earlier);
                case InvokeInstruction it when makesPath(it) -> texts.add(beforeArray);
                case InvokeInstruction it when opensFile(it) -> texts.add(text(all.get(i - 1)));
                case ConstantInstruction it when isNewFile(earlier) -> texts.add(text(it));
                default -> {}
            }
        }
        return texts;
    }

    private static boolean makesPath(InvokeInstruction call) {
        return PATH_METHOD.matcher(call.owner().asInternalName() + "." + call.name()).matches()
                && call.typeSymbol().parameterCount() == 2;
    }

    private static boolean opensFile(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL
                && call.type().equalsString("(Ljava/lang/String;)V")
                && FILE_CLASS.matcher(call.owner().asInternalName()).matches();
    }

    private static boolean isNewFile(Instruction instruction) {
        return instruction instanceof NewObjectInstruction it
                && FILE_CLASS.matcher(it.className().asInternalName()).matches();
    }

    private static String text(Instruction instruction) {
        return switch (instruction) {
            case ConstantInstruction it when it.constantValue() instanceof String text -> text;
            case InvokeDynamicInstruction it
                    when it.name().equalsString("makeConcatWithConstants") ->
                    String.valueOf(it.bootstrapArgs().getFirst());
            default -> "";
        };
    }
}
