package folder;

import io.doudou.fault.Unreachable;
import io.doudou.plugin.Lease;
import io.doudou.registry.LeasedRegistry;
import io.doudou.registry.MicroForm;
import io.doudou.registry.RenewedNodes;
import io.doudou.registry.Service;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stores nodes as files in a folder. A node touches its file before the TTL expires; an older file
 * belongs to a dead node. Clock skew between machines must be much smaller than the TTL.
 * Thread-safe.
 */
record NodeFiles(Path folder, Lease lease, Ticker ticker)
        implements RenewedNodes.Store, LeasedRegistry.Reader {

    // region: write
    /** Writes a new file and moves it into its place, so that readers never see half a file. */
    @Override
    public void write(Service single) {
        var file = file(single);
        var tempFile = folder.resolve(file.getFileName() + ".new");
        try {
            Files.writeString(tempFile, NodeFile.text(single.version(), single.nodes().getFirst()));
            Files.setLastModifiedTime(tempFile, FileTime.from(ticker.now()));
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    /** Returns false when the file is gone; the registry then writes it again. */
    @Override
    public boolean renew(Service single) {
        try {
            Files.setLastModifiedTime(file(single), FileTime.from(ticker.now()));
            return true;
        } catch (NoSuchFileException lost) {
            return false;
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    // endregion

    @Override
    public void remove(Service single) {
        try {
            Files.deleteIfExists(file(single));
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    private Path file(Service single) {
        return folder.resolve(NodeFile.name(single.name(), single.nodes().getFirst().id()));
    }

    // region: read
    @Override
    public List<Service> read(String name) {
        return MicroForm.restored(
                liveFiles().stream()
                        .filter(file -> NodeFile.isOf(name, file))
                        .flatMap(file -> NodeFile.parse(name, text(file)).stream())
                        .toList());
    }

    /** Polls for the nodes as long as the service is watched. */
    @Override
    public void follow(String service, Consumer<List<Service>> nodes) throws InterruptedException {
        while (true) {
            nodes.accept(read(service));
            ticker.sleep(lease.interval());
        }
    }

    // endregion

    @Override
    public List<String> names() {
        return liveFiles().stream().map(NodeFile::service).distinct().sorted().toList();
    }

    /** The files of live nodes, sorted, so that an unchanged folder gives an equal list. */
    private List<Path> liveFiles() {
        try (var files = Files.list(folder)) {
            return files.filter(NodeFile::isNode).filter(this::isAlive).sorted().toList();
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    private boolean isAlive(Path file) {
        try {
            var written = Files.getLastModifiedTime(file).toInstant();
            return ticker.now().isBefore(written.plus(lease.ttl()));
        } catch (IOException gone) {
            return false;
        }
    }

    /** Empty when the file has just been deleted. */
    private String text(Path file) {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException gone) {
            return "";
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    private Unreachable unreachable(IOException failure) {
        return new Unreachable("registry in the folder " + folder + ": " + failure, failure);
    }
}
