package io.doudou.data;

/**
 * The kind of code that asks for a connection. JDBC's calls are the same whether a transaction is
 * meant to join the running one or not, so only the stack can tell.
 */
enum Borrower {
    /** A transaction manager of Spring, while it begins a transaction. */
    SPRING_TRANSACTION,

    /**
     * Hibernate's table generators, which keep their ids after a rollback, and Flyway, which holds
     * its lock in one transaction while it migrates in others.
     */
    INDEPENDENT,

    OTHER;

    /** Leaves room for proxies around the DataSource. */
    private static final int FRAMES_MAX = 64;

    static Borrower current() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.limit(FRAMES_MAX)
                                        .map(Borrower::of)
                                        .filter(each -> each != OTHER)
                                        .findFirst())
                .orElse(OTHER);
    }

    private static Borrower of(StackWalker.StackFrame frame) {
        var type = frame.getClassName();
        if (type.startsWith("org.springframework.") && type.endsWith("TransactionManager")) {
            return frame.getMethodName().equals("doBegin") ? SPRING_TRANSACTION : OTHER;
        }
        return type.startsWith("org.flywaydb.")
                        || (type.startsWith("org.hibernate.") && type.endsWith("IsolationDelegate"))
                ? INDEPENDENT
                : OTHER;
    }
}
