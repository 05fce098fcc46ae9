package shop.accounts;

import io.doudou.call.Caller;
import io.doudou.security.Passwords;
import io.doudou.security.TokenCookie;
import io.doudou.security.TokenSigner;

import java.time.Duration;

/** Users kept in a table. */
final class StoredAccounts implements Accounts {

    /** Short, because a token cannot be revoked. */
    private static final Duration TOKEN_LIFETIME = Duration.ofHours(1);

    private final AccountDao accounts;
    private final Passwords passwords;
    private final TokenSigner tokens;

    StoredAccounts(AccountDao accounts, Passwords passwords, TokenSigner tokens) {
        this.accounts = accounts;
        this.passwords = passwords;
        this.tokens = tokens;
    }

    @Override
    public void register(NewAccount account) {
        accounts.insert(new Account(account.name(), passwords.hash(account.password())));
    }

    @Override
    public Login logIn(Credentials given) {
        var account = accounts.get(given.name());
        passwords.check(given.name(), given.password(), account.map(Account::passwordHash));
        // For @RolesAllowed, add the user's roles: caller.withRoles("admin")
        var caller = Caller.named(account.orElseThrow().name());
        return new Login(tokens.sign(caller, TOKEN_LIFETIME));
    }

    @Override
    public void beginSession(Credentials given) {
        TokenCookie.set(logIn(given).token());
    }

    @Override
    public void endSession() {
        TokenCookie.clear();
    }
}
