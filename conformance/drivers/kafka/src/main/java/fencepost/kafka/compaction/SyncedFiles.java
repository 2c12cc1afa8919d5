package fencepost.kafka.compaction;

import fencepost.kafka.Skipped;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * The part of a log's directory that would survive a power failure: the names at the last sync of the directory, and the length of
 * each segment and producer snapshot at its own last sync. Indexes keep their content, because Kafka syncs them through memory maps.
 */
final class SyncedFiles {
    private final Path directory;
    /** A hard link to each inode. It identifies a file through renames, and keeps its content after a deletion. */
    private final Map<Object, Path> links = new HashMap<>();
    private final Map<FileChannel, Path> channels = new HashMap<>();
    private final Map<Path, Long> syncedLengths = new HashMap<>();
    private final Map<String, Path> syncedNames = new HashMap<>();

    SyncedFiles(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
        SyncHooks.WATCHED.put(this.directory, this);
    }

    void close() {
        SyncHooks.WATCHED.remove(directory);
    }

    void opened(FileChannel channel, Path path) throws IOException {
        Path file = path.toAbsolutePath().normalize();
        if (file.startsWith(directory)) {
            channels.put(channel, file.equals(directory) ? directory : link(file));
        }
    }

    void synced(FileChannel channel) throws IOException {
        Path file = channels.get(channel);
        if (directory.equals(file)) {
            syncedNames.clear();
            for (String name : new LogFiles(directory).names()) {
                syncedNames.put(name, link(directory.resolve(name)));
            }
        } else if (file != null) {
            syncedLengths.put(file, channel.size());
        }
    }

    void loseTheRest() throws IOException {
        if (!SyncHooks.isInstalled()) {
            throw new Skipped("the driver cannot observe which files this build of Kafka syncs");
        }
        LogFiles.deleteAll(directory);
        Files.createDirectory(directory);
        for (Map.Entry<String, Path> entry : syncedNames.entrySet()) {
            Path file = Files.createLink(directory.resolve(entry.getKey()), entry.getValue());
            if (entry.getKey().contains(".log") || entry.getKey().contains(".snapshot")) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(syncedLengths.getOrDefault(entry.getValue(), 0L));
                }
            }
        }
    }

    private Path link(Path file) throws IOException {
        Object inode = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        if (!links.containsKey(inode)) {
            links.put(inode, Files.createLink(directory.resolveSibling("inode-" + links.size()), file));
        }
        return links.get(inode);
    }
}
