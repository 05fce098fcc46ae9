/** The Maven coordinates of a jar. */
record Artifact(String group, String name, String version) {

    static final String DOUDOU = "io.doudou";

    boolean isDoudou() {
        return group.equals(DOUDOU);
    }

    /** Whether it is a WebJar, of which only some files ship, inside a jar of Doudou. */
    boolean isScript() {
        return group.startsWith("org.webjars");
    }

    /** The name of its files, without their endings. */
    String label() {
        return name + "-" + version;
    }

    /** The path of its jar in a Maven repository. */
    String jar() {
        return "%s/%s/%s/%s.jar".formatted(group.replace('.', '/'), name, version, label());
    }
}
