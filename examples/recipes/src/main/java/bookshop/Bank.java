package bookshop;

import io.doudou.data.Database;
import io.doudou.fault.Fault;

/** Moves money between accounts, in transactions. */
final class Bank {

    private final Database database;
    private final AccountDao accounts;

    Bank(Database database) {
        this.database = database;
        this.accounts = AccountDao.of(database);
    }

    // region: transfer
    void transfer(String from, String to, long cents) {
        database.transaction(() -> {
            add(to, cents);
            add(from, -cents);
        });
    }

    private void add(String owner, long cents) {
        long balance = accounts.lock(owner).orElseThrow().cents() + cents;
        if (balance < 0) {
            throw new Fault(409, "account.overdrawn", owner + " has too little money");
        }
        accounts.update(new Account(owner, balance));
    }
    // endregion
}
