package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Service;

import java.util.HashMap;
import java.util.Map;

/**
 * Splits the codecs of a large service across several classes, because a class file is limited to
 * 65,535 constants and a method to 64 KB. Smaller services use one class.
 */
final class CodecPieces {

    /** The weight of a list, a nullable type or a similar wrapper. */
    static final int USE_WEIGHT = 4;

    /** The maximum weight for a single class (a component weighs 1); about a fifth of what fits. */
    private static final int WHOLE_MAX = 2500;

    private static final int PIECE_MAX = 1000;

    private final ClassName whole;
    private final boolean isOne;
    private final Map<String, Integer> places = new HashMap<>();
    private int weight;

    private CodecPieces(ClassName whole, boolean isOne) {
        this.whole = whole;
        this.isOne = isOne;
    }

    static CodecPieces of(Service service) {
        int weight = 2 * USE_WEIGHT * service.methods().size();
        for (var declaration : service.declarations()) {
            weight += weight(declaration);
        }
        return new CodecPieces(new JavaTypes(service).generated("Json"), weight <= WHOLE_MAX);
    }

    static int weight(Declaration declaration) {
        return switch (declaration) {
            case Declaration.RecordType record -> 6 + record.components().size();
            case Declaration.ChoiceType choice -> 6 + choice.shapes().size();
            case Declaration.EnumType _ -> USE_WEIGHT;
        };
    }

    /** Assigns all members of one {@link CodecNames} name to a class. */
    void add(String name, int itsWeight) {
        weight += itsWeight;
        places.put(name, weight / PIECE_MAX);
    }

    /** Assigns a name to the class of another name. */
    void addTo(String name, String other) {
        places.put(name, place(other));
    }

    /** Whether one class holds all. */
    boolean isOne() {
        return isOne;
    }

    int count() {
        return isOne ? 1 : weight / PIECE_MAX + 1;
    }

    /** The index of the class that holds a name, starting at 0. */
    int place(String name) {
        return isOne ? 0 : places.getOrDefault(name, 0);
    }

    /** The class that has a name. */
    ClassName owner(String name) {
        return isOne ? whole : piece(place(name));
    }

    ClassName piece(int place) {
        return whole.nestedClass("Part" + (place + 1));
    }
}
