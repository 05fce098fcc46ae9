package io.doudou.app;

import io.doudou.system.AdvancingClock;

import java.util.List;

/** The other applications of a test, as one of them sees them. */
interface Neighbourhood {

    /** All applications; the list may still grow. */
    List<Application> applications();

    /** Whether calls between them have only the credentials that they have in production. */
    boolean isAsProduction();

    /** The clock that the test advances. */
    AdvancingClock clock();

    /** Called on the thread that asks an application for a client. */
    void noteClient(Application application);
}
