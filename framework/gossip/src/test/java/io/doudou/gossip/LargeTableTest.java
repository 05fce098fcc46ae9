package io.doudou.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Alive;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Host;
import io.doudou.gossip.wire.Status;
import io.doudou.gossip.wire.Versions;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.SplittableRandom;

/** A member table whose round of probes takes far longer than dead entries should stay. */
class LargeTableTest {
    @Test
    void deadEntriesGoEarlyAndEachLivingMemberIsStillProbedOnce() {
        var table = new MemberTable("own", new SplittableRandom(1), 30);
        for (int i = 0; i < 5_000; i++) {
            var address = new Address(Host.of((byte) 10, (byte) 0, (byte) 0, (byte) 1), 1 + i);
            var entry =
                    table.add(new Alive(1, "node-" + i, address, Bytes.NIL, Versions.STANDARD), 0);
            table.status(entry, i % 5 == 0 ? Status.DEAD : Status.ALIVE, 0);
        }
        var probed = new ArrayList<Entry>();
        var forgottenAfter = new ArrayList<Integer>();

        for (int time = 0; time < 4_000; time++) {
            probed.add(
                    table.nextToProbe(
                            time, Entry::isPresent, _ -> forgottenAfter.add(probed.size())));
        }

        assertThat(forgottenAfter).hasSize(1_000).allMatch(probes -> probes < 200);
        assertThat(probed).doesNotHaveDuplicates();
    }
}
