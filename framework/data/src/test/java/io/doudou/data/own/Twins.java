package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

/** The compiled {@link TwinFiles}. */
final class Twins {

    static final String OWN = TwinFiles.OWN;
    static final String PLAIN = TwinFiles.PLAIN;

    static final Sources BY_JAVAC = compile(false);

    private static final class Lazy {
        static final Sources BY_ECLIPSE = compile(true);
    }

    private Twins() {}

    static Sources byEclipse() {
        return Lazy.BY_ECLIPSE;
    }

    private static Sources compile(boolean isEclipse) {
        var sources = Sources.compile(isEclipse, TwinFiles.of(OWN, PLAIN));
        assertThat(sources.problems()).isEmpty();
        return sources;
    }
}
