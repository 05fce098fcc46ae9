package shop.accounts;

import io.doudou.service.Delete;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;

import jakarta.annotation.security.PermitAll;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/** The users of shop. */
@Service("accounts")
public interface Accounts {

    record NewAccount(
            @Pattern(regexp = "[a-z0-9@._+-]{1,100}") String name,
            @Size(min = 8, max = 200) String password) {}

    record Credentials(@Size(max = 100) String name, @Size(max = 200) String password) {}

    record Login(String token) {}

    /** Registers a user, who has no role. A name that is taken is a fault with status 409. */
    @Public
    @PermitAll
    @Post("/accounts")
    void register(NewAccount account);

    /** Returns a token for the header {@code Authorization: Bearer}, which all services accept. */
    @Public
    @PermitAll
    @Post("/login")
    Login logIn(Credentials credentials);

    /** Logs a browser in: it gets the token in a cookie that scripts cannot read. */
    @Public
    @PermitAll
    @Post("/session")
    void beginSession(Credentials credentials);

    /** Logs a browser out. */
    @Public
    @PermitAll
    @Delete("/session")
    void endSession();
}
