package io.doudou.benchmarks;

import java.util.ArrayList;

/** Returns synthetic users, so that only the framework is measured. */
final class ShapesServer implements ShapesService {
    @Override
    public PageRet exchange(Exchange exchange) {
        var items = new ArrayList<User>(exchange.size());
        for (int i = 0; i < exchange.size(); i++) {
            items.add(User.of(i));
        }
        return new PageRet(items, 0, exchange.users().size());
    }

    @Override
    public User getUser(long id) {
        return User.of(id);
    }
}
