#!/bin/sh
# Creates a system in the current folder: behind a gateway, desk calls stock with its identity.
doudou svc init --system
doudou svc init stock
doudou svc init desk
doudou svc init gateway --gateway
(cd desk && doudou add stock)
rm -r ./*/src/test ./stock*/src/main/java/depot/stock/* ./desk*/src/main/java/depot/desk/*
mkdir stock/src/main/java/depot/stock/service desk/src/main/java/depot/desk/service

cat >stock-api/src/main/java/depot/stock/Stock.java <<'END'
package depot.stock;

import io.doudou.service.*;

@Service("stock")
public interface Stock {
    @jakarta.annotation.security.RolesAllowed("service:desk")
    @Post("/reservations")
    String reserve();
}
END

cat >desk-api/src/main/java/depot/desk/Desk.java <<'END'
package depot.desk;

import io.doudou.service.*;

@Service("desk")
public interface Desk {
    @jakarta.annotation.security.PermitAll
    @Public
    @Post("/orders")
    String order();
}
END

cat >stock/src/main/java/depot/stock/service/Main.java <<'END'
package depot.stock.service;

public class Main {
    public static void main(String[] args) {
        var app = io.doudou.app.Application.from(args);
        app.serve(depot.stock.StockRoutes.of(() -> "stock=first")).run();
    }
}
END

cat >desk/src/main/java/depot/desk/service/Main.java <<'END'
package depot.desk.service;

import io.doudou.call.Caller;

public class Main {
    public static void main(String[] args) {
        var app = io.doudou.app.Application.from(args);
        var stock = depot.stock.StockClient.of(app);
        depot.desk.Desk desk = () -> "desk=first " + Caller.PROGRAM.call(stock::reserve);
        app.serve(depot.desk.DeskRoutes.of(desk)).run();
    }
}
END
doudou svc contract
