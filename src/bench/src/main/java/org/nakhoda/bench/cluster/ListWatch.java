package org.nakhoda.bench.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import org.nakhoda.api.json.Json;
import org.nakhoda.bench.measure.RequestStats;
import tools.jackson.databind.JsonNode;

/** Lists a collection and watches it from there, as an informer does: it resumes a watch that ends, and lists again after an error. */
final class ListWatch implements ApiConnection.ResponseHandler {
    /** Receives the events without parsing them, which leaves the CPU to the control plane. */
    static final Listener DISCARD = (object, deleted) -> {};

    private static final int GZIP_START = 0x1f8b0800;
    private static final byte NEWLINE = '\n';

    interface Listener {
        void changed(JsonNode object, boolean deleted);

        /** Called before the objects of a list are delivered. */
        default void clear() {}
    }

    private final ApiClient client;
    private final ApiConnection connection;
    private final RequestStats stats;
    private final String path;
    private final String resource;
    private final Listener listener;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();

    /** The last complete event, and then the beginning of the next one. */
    private final ByteBuf buffer = Unpooled.buffer();

    private int lastEventLength;
    private int status;
    private boolean compressed;
    private String resourceVersion;

    ListWatch(ApiClient client, ApiConnection connection, RequestStats stats, String path, Listener listener) {
        this.client = client;
        this.connection = connection;
        this.stats = stats;
        this.path = path;
        this.resource = path.replaceAll("\\?.*", "").replaceAll(".*/", "");
        this.listener = listener;
    }

    CompletableFuture<Void> start() {
        list();
        return synced;
    }

    private void list() {
        var unused = client.send("list " + resource, path, null)
                .thenAccept(this::listed)
                .whenComplete((none, failure) -> {
                    if (failure != null) {
                        synced.completeExceptionally(failure);
                        client.after(ApiClient.RETRY_DELAY, this::list);
                    }
                });
    }

    private void listed(ApiClient.Response response) {
        if (listener != DISCARD || !response.ok()) {
            JsonNode list = response.json();
            listener.clear();
            list.path("items").forEach(object -> listener.changed(object, false));
        }
        resourceVersion = Json.parse(Json.cut("metadata", response.body()).orElseThrow())
                .path("resourceVersion")
                .asString();
        watch();
        synced.complete(null);
    }

    private void watch() {
        buffer.clear();
        lastEventLength = 0;
        status = 0;
        compressed = false;
        connection.send(
                "GET",
                path + (path.contains("?") ? "&" : "?") + "watch=true&allowWatchBookmarks=true&resourceVersion="
                        + resourceVersion,
                null,
                this);
    }

    @Override
    public void onStatus(int code) {
        status = code;
    }

    @Override
    public void onData(ByteBuf data) {
        stats.watched(data.readableBytes());
        if (data.readableBytes() >= Integer.BYTES && data.getInt(data.readerIndex()) == GZIP_START) {
            // only discarded watches are compressed, and of those only the last event matters
            compressed = true;
            buffer.clear();
        }
        int searched = buffer.writerIndex();
        buffer.writeBytes(data);
        if (status != 200 || compressed) {
            return;
        }
        for (int end = newline(searched); end >= 0; end = newline(end + 1)) {
            buffer.skipBytes(lastEventLength);
            lastEventLength = end + 1 - buffer.readerIndex();
            if (listener != DISCARD) {
                deliver(lastEvent());
            }
        }
        buffer.discardReadBytes();
    }

    /** Replaces the gzip members in the buffer with their last complete event. */
    private void decompressLastEvent() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(ByteBufUtil.getBytes(buffer)))) {
            in.transferTo(text);
        } catch (IOException cutOff) {
            // what came before the cut counts
        }
        String events = text.toString(StandardCharsets.UTF_8);
        int end = events.lastIndexOf(NEWLINE) + 1;
        lastEventLength = buffer.clear()
                .writeCharSequence(
                        events.substring(events.lastIndexOf(NEWLINE, end - 2) + 1, end), StandardCharsets.UTF_8);
    }

    private int newline(int from) {
        return buffer.indexOf(from, buffer.writerIndex(), NEWLINE);
    }

    private JsonNode lastEvent() {
        return Json.parse(ByteBufUtil.getBytes(buffer, buffer.readerIndex(), lastEventLength));
    }

    private void deliver(JsonNode event) {
        String type = event.path("type").asString();
        if (!type.equals("BOOKMARK") && !type.equals("ERROR")) {
            listener.changed(event.path("object"), type.equals("DELETED"));
        }
    }

    @Override
    public void onEnd(String failure) {
        boolean expired = status == 410;
        if (status != 200) {
            stats.failed(
                    "watch " + resource, status, failure == null ? buffer.toString(StandardCharsets.UTF_8) : failure);
        } else {
            stats.problem("watch " + resource + ": ended", failure == null ? "by the server" : failure);
        }
        if (compressed) {
            decompressLastEvent();
        }
        if (lastEventLength > 0) {
            JsonNode event = lastEvent();
            expired = event.path("type").asString().equals("ERROR");
            resourceVersion = event.at("/object/metadata/resourceVersion").asString("");
        }
        client.after(ApiClient.RETRY_DELAY, expired ? this::list : this::watch);
    }
}
