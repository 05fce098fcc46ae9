package io.doudou.security;

import io.doudou.api.Api;
import io.doudou.app.Application;
import io.doudou.call.limit.GuessLimit;
import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.time.Ticker;
import io.doudou.work.Work;

import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hashes and checks the passwords of a service's own users, and slows guessing. Create one for an
 * application, because it counts the attempts. Needs {@code org.bouncycastle:bcprov-jdk18on}.
 * Thread-safe.
 *
 * <pre>{@code
 * var passwords = Passwords.of(app);
 * var hash = passwords.hash(password);
 * passwords.check(name, password, users.find(name).map(User::hash));
 * }</pre>
 */
@Api
public final class Passwords {

    private static final String LIBRARY_CLASS =
            "org.bouncycastle.crypto.generators.Argon2BytesGenerator";

    /** The address of callers in this process. */
    private static final String MEMORY = "memory";

    private static final Work.Key<String> ADDRESS = new Work.Key<>();

    private final GuessLimit guesses;
    private final HashBudget budget;
    private final SecureRandom random;
    private final Decoys decoys = new Decoys();

    Passwords(Ticker ticker, HashBudget budget, SecureRandom random) {
        this.guesses = new GuessLimit(ticker);
        this.budget = budget;
        this.random = random;
    }

    /**
     * Creates an instance that knows the client addresses of this application's requests. Call
     * before the application starts.
     *
     * @throws IllegalStateException when Bouncy Castle is missing
     */
    public static Passwords of(Application application) {
        try {
            Class.forName(LIBRARY_CLASS, false, Passwords.class.getClassLoader());
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "hashing passwords needs the dependency org.bouncycastle:bcprov-jdk18on (run"
                            + " \"doudou add users\"), and in a Java module \"requires"
                            + " org.bouncycastle.provider\"",
                    missing);
        }
        application.filter(Passwords::withAddress);
        return new Passwords(Ticker.system(), HashBudget.ofThisMachine(), new SecureRandom());
    }

    /** An in-process call keeps the address of the request that caused it. */
    private static Response withAddress(Request request, Handler next) throws Exception {
        return request.remoteAddress().equals(MEMORY)
                ? next.handle(request)
                : ADDRESS.call(request.remoteAddress(), () -> next.handle(request));
    }

    /**
     * Returns a salted Argon2id hash to store: about 100 ASCII characters, which include its costs.
     *
     * @throws Fault 503 when too many passwords are being hashed
     */
    public String hash(String password) {
        var function = HashFunction.CURRENT;
        return budget.run(function.kibibytes(), () -> function.hash(password, salt()));
    }

    /**
     * Returns only if the password is right. Call it for unknown users, too: they then get the same
     * response, after the same time.
     *
     * @param name as the client sent it; wrong passwords are counted by it and by client address
     * @param hash the stored Argon2id or bcrypt hash; empty when there is no such user
     * @throws Fault 401 when the password is wrong or the user unknown; 429 after too many of
     *     those; 503 when too many passwords are being hashed
     * @throws IllegalArgumentException when the hash has an unsupported format
     */
    public void check(String name, String password, Optional<String> hash) {
        var address = Objects.requireNonNullElse(ADDRESS.get(), MEMORY);
        guesses.check(address, name);
        var own = hash.map(HashFunction::of);
        var others = decoys.beside(own);
        var all = Stream.concat(own.stream(), others.stream());
        boolean isRight =
                budget.run(
                        all.mapToInt(HashFunction::kibibytes).max().orElse(0),
                        () -> attempt(address, name, password, hash, others));
        if (!isRight) {
            throw PasswordAuthenticator.wrong();
        }
    }

    /** Asks the limit again, so that guesses which have queued up are not all hashed. */
    private boolean attempt(
            String address,
            String name,
            String password,
            Optional<String> hash,
            List<HashFunction> others) {
        guesses.check(address, name);
        var isRight = hash.isPresent() && HashFunction.of(hash.get()).matches(password, hash.get());
        // Before the decoys, or the time of a 429 would tell a right password from a wrong one.
        guesses.count(address, name, isRight);
        if (!isRight) {
            others.forEach(decoy -> decoy.hash(password, salt()));
        }
        return isRight;
    }

    /**
     * Whether a hash is bcrypt, or cheaper than those of {@link #hash}. Replace it after a
     * successful {@link #check}, while the password is at hand.
     *
     * @throws IllegalArgumentException when the hash has an unsupported format
     */
    public boolean isOutdated(String hash) {
        var current = HashFunction.CURRENT;
        return !(HashFunction.of(hash) instanceof HashFunction.Argon2id stored)
                || stored.kibibytes() * stored.passes() < current.kibibytes() * current.passes();
    }

    private byte[] salt() {
        var salt = new byte[HashFunction.SALT_BYTES];
        random.nextBytes(salt);
        return salt;
    }
}
