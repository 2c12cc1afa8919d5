package harness;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * The network of a {@link Cluster}. Every listener is behind a relay, which can delay or lose messages but never changes one.
 * A relay keeps its port while its node restarts.
 */
public final class Network {
    static final String HOST = "127.0.0.1";

    private final List<Hold> holds = new CopyOnWriteArrayList<>();
    private final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();

    /** Brokers fetch from each other on {@code PEER}. */
    public enum Listener { CLIENT, PEER, CONTROLLER }

    /** A request to {@code node}, or the response to it. {@code requestBytes} is the request in both cases. */
    public record Message(int node, Listener listener, RequestHeader header, boolean isResponse, ByteBuffer requestBytes) {
        public boolean isRequest(ApiKeys api) {
            return !isResponse && header.apiKey() == api;
        }

        public boolean isResponse(ApiKeys api) {
            return isResponse && header.apiKey() == api;
        }

        public String clientId() {
            return header.clientId();
        }

        /** The request's body, for example {@code (AlterPartitionRequestData) message.request()}. */
        public ApiMessage request() {
            ByteBuffer bytes = requestBytes.duplicate();
            RequestHeader.parse(bytes);
            ApiMessage body = header.apiKey().messageType.newRequest();
            body.read(new ByteBufferAccessor(bytes), header.apiVersion());
            return body;
        }
    }

    /** Delays the matching messages. Later messages in the same direction of the same connection wait behind them. */
    public final class Hold {
        private final Predicate<Message> matches;
        private final AtomicInteger count = new AtomicInteger();
        private final CompletableFuture<Boolean> isDelivered = new CompletableFuture<>();

        private Hold(Predicate<Message> matches) {
            this.matches = matches;
        }

        /** The number of messages that it has caught. */
        public int count() {
            return count.get();
        }

        public void awaitMessage() throws Exception {
            Wait.until("a message to hold", () -> count() > 0);
        }

        /** Ends the hold, and delivers its messages, even if their sender has given up. */
        public void release() {
            end(true);
        }

        /** Ends the hold, and closes the connections of its messages. */
        public void drop() {
            end(false);
        }

        private void end(boolean delivers) {
            holds.remove(this);
            isDelivered.complete(delivers);
        }
    }

    /** Holds every matching message from now on. The predicate runs once per message. */
    public Hold hold(Predicate<Message> matches) {
        Hold hold = new Hold(matches);
        holds.add(hold);
        return hold;
    }

    /** Holds only the next matching message. */
    public Hold holdNext(Predicate<Message> matches) {
        AtomicInteger seen = new AtomicInteger();
        return hold(message -> matches.test(message) && seen.getAndIncrement() == 0);
    }

    /** Closes the connection of every matching message from now on, until {@link Hold#drop}. */
    public Hold lose(Predicate<Message> matches) {
        Hold hold = new Hold(matches);
        hold.isDelivered.complete(false);
        holds.add(hold);
        return hold;
    }

    /** No follower can fetch from this broker until {@link #reconnect} or its next start. Clients still reach it. */
    public void cutOff(int broker) {
        cutOff.add(broker);
    }

    public void reconnect(int broker) {
        cutOff.remove(broker);
    }

    /** Starts a relay, and returns its port. {@code target} gives the node's current port, or 0 while it is down. */
    int relay(int node, Listener listener, IntSupplier target) throws IOException {
        ServerSocket server = new ServerSocket(0, 100, InetAddress.getByName(HOST));
        Wait.inBackground(() -> {
            while (true) {
                Socket client = server.accept();
                Wait.inBackground(() -> serve(node, listener, client, target.getAsInt()));
            }
        });
        return server.getLocalPort();
    }

    private Void serve(int node, Listener listener, Socket accepted, int port) throws IOException {
        try (Socket client = accepted) {
            if (port == 0) {
                return null;
            }
            try (Socket server = new Socket(HOST, port)) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Map<Integer, Message> unanswered = new ConcurrentHashMap<>();
                Wait.inBackground(() -> {
                    try (client; server) {
                        while (true) {
                            byte[] frame = read(server);
                            Message request = unanswered.remove(ByteBuffer.wrap(frame).getInt());
                            pass(new Message(node, listener, request.header, true, request.requestBytes), frame, client);
                        }
                    }
                });
                while (true) {
                    byte[] frame = read(client);
                    RequestHeader header = RequestHeader.parse(ByteBuffer.wrap(frame));
                    Message request = new Message(node, listener, header, false, ByteBuffer.wrap(frame));
                    unanswered.put(header.correlationId(), request);
                    pass(request, frame, server);
                }
            }
        }
    }

    private void pass(Message message, byte[] frame, Socket receiver) throws IOException {
        for (Hold hold : holds) {
            if (hold.matches.test(message)) {
                hold.count.incrementAndGet();
                if (!hold.isDelivered.join()) {
                    throw new IOException("the message was dropped");
                }
            }
        }
        if (message.listener == Listener.PEER && cutOff.contains(message.node)) {
            throw new IOException("the broker is cut off");
        }
        write(receiver, ByteBuffer.wrap(frame));
    }

    static byte[] read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    static void write(Socket socket, ByteBuffer frame) throws IOException {
        socket.getOutputStream().write(ByteBuffer.allocate(4 + frame.remaining()).putInt(frame.remaining()).put(frame).array());
    }
}
