package org.nakhoda.it.clients;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * A library of another language, in a program whose last arguments are the server, the authority's file and the namespace. It
 * reads steps as lines of JSON and sends them side by side. For each it writes a line with the step's {@code name} and the
 * answer's {@code status}, {@code protocol} and {@code value}; without an answer the status is 0, and the value says why.
 */
final class ClientProcess implements Client {
    private final Map<String, CompletableFuture<JsonNode>> awaited = new ConcurrentHashMap<>();
    private final Process process;
    private final PrintStream steps;

    ClientProcess(Target target, String... program) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(target.server().toString(), target.authority().toString(), target.namespace()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        steps = new PrintStream(process.getOutputStream(), false, StandardCharsets.UTF_8);
        new Thread(this::readAnswers, "answers").start();
    }

    private void readAnswers() {
        process.inputReader().lines().map(Json::parse).forEach(answer -> awaited.remove(
                        answer.path("name").asString())
                .complete(answer));
        awaited.values().forEach(answer -> answer.completeExceptionally(new IOException("the program has ended")));
    }

    @Override
    public Answer send(Step step) throws Exception {
        CompletableFuture<JsonNode> coming = new CompletableFuture<>();
        awaited.put(step.name(), coming);
        steps.println(Json.mapper().writeValueAsString(step));
        if (steps.checkError()) {
            throw new IOException("the program has ended");
        }
        JsonNode answer = coming.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        int status = answer.path("status").asInt();
        String value = answer.path("value").asString();
        if (status == 0) {
            throw new IOException(value);
        }
        return new Answer(status, answer.path("protocol").asString(), value);
    }

    @Override
    public void close() {
        // by its handle, which leaves the output open for the thread that reads it
        process.toHandle().destroy();
    }
}
