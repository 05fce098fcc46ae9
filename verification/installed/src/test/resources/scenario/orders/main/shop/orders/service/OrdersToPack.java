package shop.orders.service;

import io.doudou.app.Application;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

import shop.openings.Openings.Opening;
import shop.openings.OpeningsTopics;
import shop.orders.Order;
import shop.orders.Packing;
import shop.orders.PackingRoutes;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

record OrdersToPack(OrderRowDao orders, List<String> neighbours) implements Packing {

    static void open(Application app, Outbox outbox, OrderRowDao orders) {
        var packing = new OrdersToPack(orders, new CopyOnWriteArrayList<>());
        app.subscribe(
                OpeningsTopics.onOpened(it -> packing.neighbours.add(it.service())).queue("orders"));
        OpeningsTopics.publisher(outbox).opened(new Opening("orders"));
        app.serve(PackingRoutes.of(packing).filtered(OrdersToPack::requireWarehouse));
    }

    private static Response requireWarehouse(Request request, Handler next) throws Exception {
        if (request.path().startsWith("/packing")
                && request.headers().first("Warehouse").isEmpty()) {
            throw new Fault(400, "warehouse.missing", "Send Warehouse.");
        }
        return next.handle(request);
    }

    @Override
    public Order getOrderToPack(long id) {
        var row = orders.get(id).orElseThrow();
        return new Order(id, row.lines(), row.total(), row.state());
    }

    @Override
    public void notePacked(long id) {
        neighbours.add("packer");
    }

    @Override
    public List<String> listNeighboursOfOrders() {
        return neighbours;
    }
}
