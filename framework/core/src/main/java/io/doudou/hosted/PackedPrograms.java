package io.doudou.hosted;

/** The names by which {@code svc pack --one-process} tells the process what it has packed. */
public final class PackedPrograms {

    /** The class that starts all programs. */
    public static final String MAIN = "io.doudou.app.OneProcess";

    /** A file of properties, in the jar beside which each program has a folder with its jars. */
    public static final String RESOURCE = "META-INF/doudou/one-process.properties";

    /** The property with the name of the system. */
    public static final String SYSTEM = "system";

    /** The property with the version of the system. */
    public static final String VERSION = "version";

    /** The property with the names of the programs, separated by commas. */
    public static final String PROGRAMS = "programs";

    /** After a program's name: the property with the jar that has its main class. */
    public static final String JAR = ".jar";

    /** After a program's name: begins a property with a variable that its start script has. */
    public static final String VARIABLE = ".variable.";

    private PackedPrograms() {}
}
