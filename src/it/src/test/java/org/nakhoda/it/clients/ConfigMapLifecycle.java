package org.nakhoda.it.clients;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.nakhoda.it.clients.Client.Step;

/** The requests from one ConfigMap's creation to its absence, and the right answers. Its name decides all that varies. */
final class ConfigMapLifecycle {
    static final int STEPS = 10;

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.~+/=";

    private final String name;
    private final Accounts accounts;
    private final SplittableRandom random;

    /** A step with the status and the value that must come back. */
    record Expectation(Step step, int status, String value) {}

    private ConfigMapLifecycle(String name, Accounts accounts) {
        this.name = name;
        this.accounts = accounts;
        this.random = new SplittableRandom(name.hashCode());
    }

    static List<Expectation> of(String name, Accounts accounts) {
        return new ConfigMapLifecycle(name, accounts).steps();
    }

    private List<Expectation> steps() {
        String first = value();
        String second = value();
        return List.of(
                new Expectation(step("POST", editor(), first), 201, first),
                new Expectation(step("GET", editor(), ""), 200, first),
                // refused before its body is needed, which must not cost the connection
                new Expectation(step("PUT", accounts.stranger(), value()), 403, ""),
                new Expectation(step("GET", editor(), ""), 200, first),
                new Expectation(step("PUT", editor(), second), 200, second),
                new Expectation(step("GET", editor(), ""), 200, second),
                new Expectation(step("GET", text(1000), ""), 401, ""),
                new Expectation(step("GET", editor(), ""), 200, second),
                new Expectation(step("DELETE", editor(), ""), 200, ""),
                new Expectation(step("GET", editor(), ""), 404, ""));
    }

    private String editor() {
        return accounts.editors().get(random.nextInt(accounts.editors().size()));
    }

    /** Headers that come again are sent by their place in HTTP/2's table; new ones push others out of it. */
    private Step step(String verb, String token, String value) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Authorization", "Bearer " + token);
        for (int i = random.nextInt(7); i > 0; i--) {
            headers.put("X-Note-" + random.nextInt(12), random.nextBoolean() ? "again" : text(400));
        }
        return new Step(verb, name, headers, value);
    }

    /** Most are small; some take several frames, and a few more than a window of flow control. */
    private String value() {
        int lot = random.nextInt(200);
        return text(lot == 0 ? 900_000 : lot < 10 ? 70_000 : 2_000);
    }

    private String text(int longest) {
        char[] text = new char[1 + random.nextInt(longest)];
        for (int i = 0; i < text.length; i++) {
            text[i] = LETTERS.charAt(random.nextInt(LETTERS.length()));
        }
        return new String(text);
    }
}
