package front;

import io.doudou.app.Application;

import java.util.List;

/**
 * A node of the shelves.
 *
 * @param onCall runs before each response
 */
record Shelves(String title, Runnable onCall) implements ShelfService {

    static final String HOLDING = "holding a call";

    /** A node that never responds. */
    public static void main(String[] args) {
        var shelves = new Shelves("never", Shelves::hold);
        Application.from(args).serve(ShelfServiceRoutes.of(shelves)).run();
    }

    private static void hold() {
        System.out.println(HOLDING);
        ProcessHandle.current().parent().orElseThrow().onExit().join();
    }

    @Override
    public Item getItem(long id) {
        onCall.run();
        return new Item(id, title);
    }

    @Override
    public List<Purchase> getPurchases() {
        return List.of();
    }
}
