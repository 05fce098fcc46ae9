package library;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** nginx in front of two gateways. It repeats no request, so it hides no failure. */
final class Balancer implements AutoCloseable {

    /** A file takes a gateway out, because a reload would close the browser's connections. */
    private static final String CONFIGURATION =
            """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                uwsgi_temp_path uwsgi;
                scgi_temp_path scgi;
                upstream both { server 127.0.0.1:%1$d; server 127.0.0.1:%2$d; }
                server {
                    listen 127.0.0.1:%3$d;
                    keepalive_requests 1000000;
                    location / {
                        set $gateways both;
                        if (-f %4$s/%1$d) { set $gateways 127.0.0.1:%2$d; }
                        if (-f %4$s/%2$d) { set $gateways 127.0.0.1:%1$d; }
                        proxy_pass http://$gateways;
                        proxy_http_version 1.1;
                        proxy_next_upstream off;
                    }
                }
            }
            """;

    private final ServerProcess nginx = new ServerProcess("nginx");
    private final int port = FreePort.find();

    /** Starts it, and returns its address. */
    String start(int gateway, int other) throws IOException {
        var text = CONFIGURATION.formatted(gateway, other, port, nginx.folder());
        var file = Files.writeString(nginx.folder().resolve("nginx.conf"), text);
        var program = RequiredTool.debian("nginx").require();
        nginx.begin(List.of("" + program, "-p", "" + nginx.folder(), "-c", "" + file));
        nginx.awaitPort(port);
        return "http://127.0.0.1:" + port;
    }

    void takeOut(int gateway) throws IOException {
        Files.createFile(nginx.folder().resolve("" + gateway));
    }

    void putBack(int gateway) {
        nginx.delete("" + gateway);
    }

    @Override
    public void close() {
        nginx.close();
    }
}
