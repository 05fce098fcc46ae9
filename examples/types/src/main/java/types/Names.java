package types;

import io.doudou.service.JsonName;

/**
 * Names that are different on the wire, or special in Java.
 *
 * @param id named {@code _id} in JSON
 * @param input not a Java keyword, but a name that generated code uses
 * @param userName two words
 */
public record Names(@JsonName("_id") String id, String input, String userName) {}
