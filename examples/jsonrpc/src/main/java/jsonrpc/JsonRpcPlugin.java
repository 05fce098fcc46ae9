package jsonrpc;

import io.doudou.option.Settings;
import io.doudou.plugin.ProtocolPlugin;
import io.doudou.protocol.Protocol;

/** Adds the protocol {@code jsonrpc}. */
public final class JsonRpcPlugin implements ProtocolPlugin {

    @Override
    public String name() {
        return "jsonrpc";
    }

    @Override
    public Protocol open(Settings settings) {
        return JsonRpc::new;
    }
}
