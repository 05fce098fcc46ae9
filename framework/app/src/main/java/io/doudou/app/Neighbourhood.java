package io.doudou.app;

import io.doudou.wiring.WiredLinks;
import io.doudou.wiring.local.AdvancingClock;

import java.util.List;
import java.util.Optional;

/** The other applications of a test, as one of them sees them. */
interface Neighbourhood {

    /** All applications; the list may still grow. */
    List<Application> applications();

    /** Whether calls between them have only the credentials that they have in production. */
    boolean isAsProduction();

    /** The clock that the test advances. */
    AdvancingClock clock();

    /** The links of the program whose code the current thread runs; empty for code of the test. */
    Optional<WiredLinks> wiredLinks();

    /** Whether one of the programs on the class path has this service. */
    boolean hasService(String name);

    /** Called on the thread that asks an application for a client. */
    void noteClient(Application application);
}
