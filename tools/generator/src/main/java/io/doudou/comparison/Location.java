package io.doudou.comparison;

/**
 * The names of a section, of a block in it, and of a member of that; the last ones may be empty.
 */
public record Location(String javaName, String block, String member) {

    /** The location of something that is gone without a successor. */
    public static final Location NONE = new Location("", "", "");
}
