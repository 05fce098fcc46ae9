package shop.ledger;

import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A DNS server on this machine, with a record SRV for each node of a service. */
final class NameServer implements AutoCloseable {

    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final Map<String, List<Integer>> ports = new ConcurrentHashMap<>();

    NameServer() throws IOException {
        Thread.startVirtualThread(this::serve);
    }

    /** Those of a program that finds its nodes here. */
    List<String> settings() {
        return List.of(
                "GDD_REGISTRY=dns",
                "GDD_DNS_URL=http://{service}.test.:1",
                "GDD_DNS_ADDRESS=127.0.0.1:" + socket.getLocalPort());
    }

    void add(String service, int port) {
        ports.computeIfAbsent(service, _ -> new CopyOnWriteArrayList<>()).add(port);
    }

    private void serve() {
        while (!socket.isClosed()) {
            var packet = new DatagramPacket(new byte[512], 512);
            try {
                socket.receive(packet);
                packet.setData(answer(new Message(packet.getData())).toWire());
                socket.send(packet);
            } catch (IOException closed) {
                // The loop ends if it was the socket.
            }
        }
    }

    private Message answer(Message query) throws IOException {
        var name = query.getQuestion().getName();
        var response = new Message(query.getHeader().getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setFlag(Flags.AA);
        response.addRecord(query.getQuestion(), Section.QUESTION);
        if (query.getQuestion().getType() == Type.A) {
            response.addRecord(
                    new ARecord(name, DClass.IN, 1, InetAddress.getLoopbackAddress()),
                    Section.ANSWER);
        } else if (query.getQuestion().getType() == Type.SRV) {
            for (int port : ports.getOrDefault(name.getLabelString(0), List.of())) {
                response.addRecord(
                        new SRVRecord(
                                name, DClass.IN, 1, 0, 1, port, Name.fromString("host.test.")),
                        Section.ANSWER);
            }
        }
        return response;
    }

    @Override
    public void close() {
        socket.close();
    }
}
