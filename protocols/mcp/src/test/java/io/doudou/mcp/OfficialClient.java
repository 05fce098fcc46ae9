package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.Json;
import io.doudou.testkit.RequiredTool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The official SDK for TypeScript, which checks each result against the output schema. */
public final class OfficialClient {

    private static final RequiredTool NODE = new RequiredTool("mcp-node", "dev/tools");

    private static final String SCRIPT =
            """
            const { Client } = require("@modelcontextprotocol/sdk/client/index.js");
            const { StreamableHTTPClientTransport } = require("@modelcontextprotocol/sdk/client/streamableHttp.js");
            (async () => {
              const patient = { timeout: 300000 };
              const client = new Client({ name: "test", version: "1" });
              await client.connect(new StreamableHTTPClientTransport(new URL(process.argv[1])), patient);
              const { tools } = await client.listTools({}, patient);
              const results = [];
              for (const [name, given] of Object.entries(JSON.parse(process.argv[2]))) {
                results.push(await client.callTool({ name, arguments: given }, undefined, patient));
              }
              console.log(JSON.stringify({ names: tools.map(tool => tool.name), results }));
              await client.close();
            })();
            """;

    private OfficialClient() {}

    /**
     * Lists the tools, and calls some.
     *
     * @param calls the arguments by the name of each tool
     * @return an object with {@code names} and {@code results}
     */
    public static Json run(Agent endpoint, String calls, Path folder)
            throws IOException, InterruptedException {
        var output =
                output(
                        folder,
                        NODE.require().toString(),
                        "-e",
                        SCRIPT,
                        endpoint.url(),
                        Agent.json(calls).compact());
        return Agent.parse(
                output.lines().filter(line -> line.startsWith("{")).findFirst().orElse(output));
    }

    static String output(Path folder, String... command) throws IOException, InterruptedException {
        var log = folder.resolve("output.txt");
        var process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES))
                    .as("%s has ended", command[0])
                    .isTrue();
            return Files.readString(log);
        } finally {
            process.destroyForcibly();
        }
    }
}
