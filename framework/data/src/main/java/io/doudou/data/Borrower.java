package io.doudou.data;

/** The kind of code that asks for a connection. */
enum Borrower {
    /** A transaction manager of Spring, while it begins a transaction. */
    SPRING_TRANSACTION,

    /**
     * Hibernate's table generators, which keep their ids after a rollback, and Flyway, which holds
     * its lock in one transaction while it migrates in others.
     */
    INDEPENDENT,

    /** MyBatis without its plugin. This only causes a warning. */
    PLAIN_MYBATIS,

    OTHER;

    /** Leaves room for proxies around the DataSource. */
    private static final int FRAMES_MAX = 64;

    /**
     * Recognizes a library that has no hook, or whose hook the program has not installed. Only the
     * methods that take the library's own connection count, and none that runs the program's work.
     */
    static Borrower ofStack() {
        return StackWalker.getInstance()
                .walk(frames ->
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
        if (type.startsWith("org.flywaydb.")) {
            return frame.getMethodName().equals("openConnection") ? INDEPENDENT : OTHER;
        }
        if (type.equals("org.apache.ibatis.executor.BaseExecutor")) {
            return frame.getMethodName().equals("getConnection") ? PLAIN_MYBATIS : OTHER;
        }
        return type.startsWith("org.hibernate.") && type.endsWith("IsolationDelegate")
                ? INDEPENDENT
                : OTHER;
    }
}
