package io.doudou.management;

/** The management pages, in the order of their routes. */
enum Page {
    INDEX("GetIndex", "GET", "/"),
    CONSOLE_FILE("GetConsoleFile", "GET", "/ui/{file}"),
    DOC("GetDoc", "GET", "/doc"),
    DOC_FILE("GetDocFile", "GET", "/doc/{file}"),
    OPENAPI("GetOpenAPI", "GET", "/openapi.json"),
    OPENAPI_31("GetOpenAPI31", "GET", "/openapi-3.1.json"),
    SERVICES("GetServices", "GET", "/services.json"),
    SERVICE_OPENAPI("GetServiceOpenAPI", "GET", "/openapi/{service}"),
    PROMETHEUS("Prometheus", "GET", "/prometheus"),
    REGISTRY("GetRegistry", "GET", "/registry"),
    REGISTRY_JSON("GetRegistryJson", "GET", "/registry.json"),
    REGISTRY_EVENTS("GetRegistryEvents", "GET", "/registry/events"),
    CONFIG("GetConfig", "GET", "/config"),
    CONFIG_JSON("GetConfigJson", "GET", "/config.json"),
    LOG_LEVEL("GetLogLevel", "GET", "/log-level"),
    CHANGE_LOG_LEVEL("PutLogLevel", "PUT", "/log-level"),
    DRAIN("Drain", "PUT", "/drain"),
    UNDRAIN("Undrain", "DELETE", "/drain"),
    QUEUES("GetQueues", "GET", "/queues"),
    FORGET_QUEUE("ForgetQueue", "DELETE", "/queues"),
    ADOPT_EVENTS("AdoptEvents", "PUT", "/queues/adopt"),
    DEAD_LETTERS("GetDeadLetters", "GET", "/dead-letters"),
    DELETE_DEAD_LETTERS("DeleteDeadLetters", "DELETE", "/dead-letters"),
    REPLAY_DEAD_LETTERS("ReplayDeadLetters", "PUT", "/dead-letters/replay"),
    DEAD_LETTER_PROGRESS("GetDeadLetterProgress", "GET", "/dead-letters/progress"),
    MAP("GetConsoleMap", "GET", "/api/map"),
    SERVICE("GetConsoleService", "GET", "/api/service"),
    HISTORY("GetConsoleHistory", "GET", "/api/history"),
    DOCUMENT("GetConsoleOpenAPI", "GET", "/api/openapi"),
    SETTINGS("GetConsoleSettings", "GET", "/api/settings"),
    CONTRACTS("GetConsoleContracts", "GET", "/api/contracts"),
    TRACES("GetConsoleTraces", "GET", "/api/traces"),
    TRACE("GetConsoleTrace", "GET", "/api/trace"),
    SERVICE_LOG_LEVEL("PutConsoleLogLevel", "PUT", "/api/log-level"),
    NODE_DEAD_LETTERS("GetConsoleDeadLetters", "GET", "/api/dead-letters"),
    NODE_REPLAY("ReplayConsoleDeadLetters", "PUT", "/api/dead-letters/replay"),
    NODE_PROGRESS("GetConsoleDeadLetterProgress", "GET", "/api/dead-letters/progress"),
    THREADS("GetConsoleThreads", "GET", "/api/threads"),
    PROFILE("RecordConsoleProfile", "PUT", "/api/profile"),
    PEER("AnswerPeer", "POST", "/peer"),
    PROBLEM("GetProblem", "GET", "/problem");

    final String routeName;
    final String method;

    /** Below {@code /go-doudou}. */
    final String path;

    Page(String routeName, String method, String path) {
        this.routeName = routeName;
        this.method = method;
        this.path = path;
    }

    boolean needsLogLevels() {
        return this == LOG_LEVEL || this == CHANGE_LOG_LEVEL;
    }
}
