package shop.shipping.service;

import io.doudou.broker.Delivery;
import io.doudou.fault.Unreachable;
import io.doudou.stream.Source;

import shop.orders.Packing;
import shop.shipping.Shipping;

import java.util.List;

record Warehouse(ParcelRowDao parcels, Packing orders, List<String> neighbours, Troubles troubles)
        implements Shipping, PackingTasks {

    @Override
    public void pack(Task task) {
        var order = orders.getOrderToPack(task.orderId());
        orders.notePacked(order.id());
        if (Delivery.current().orElseThrow().attempt() == 1) {
            throw new Unreachable("the printer of labels is not ready");
        }
        parcels.insert(new ParcelRow(order.id(), order.lines().getFirst().name()));
    }

    @Override
    public Source<Parcel> listParcels() {
        return Source.of(
                parcels.selectAll().stream()
                        .map(it -> new Parcel(it.orderId(), it.content()))
                        .toList());
    }

    @Override
    public List<String> listNeighboursOfShipping() {
        return neighbours;
    }

    @Override
    public String getLabel() {
        return troubles.label();
    }

    @Override
    public void jam() {
        troubles.jam();
    }

    @Override
    public void spin() {
        troubles.spin();
    }
}
