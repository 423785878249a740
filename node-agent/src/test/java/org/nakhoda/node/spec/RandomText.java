package org.nakhoda.node.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;

/** Seeded strings for property tests: mostly harmless, mixed with what has a meaning in paths, configuration files and protocols. */
public final class RandomText {
    private static final List<String> PLAIN = List.of("a", "b7", "c-d");
    private static final List<String> SPECIAL = List.of(
            "\n", "\r\n", "\r", "\0", "\t", " ", "#", "/", ".", "..", "../", "\\", "\"", "'", ":", ",", "}", "%", "?",
            "$(", "\u00e9");

    private final Random random;

    public RandomText(long seed) {
        random = new Random(seed);
    }

    public String next() {
        StringBuilder text = new StringBuilder();
        for (int parts = random.nextInt(5); parts > 0; parts--) {
            List<String> from = random.nextInt(3) == 0 ? SPECIAL : PLAIN;
            text.append(from.get(random.nextInt(from.size())));
        }
        return text.toString();
    }

    /** A generator under test. It asserts what must hold for the values that it accepts. */
    public interface Property {
        void check(RandomText text) throws Exception;
    }

    /** Requires that some inputs are accepted, and that the others are rejected with the given exception. */
    public static void forAll(Class<? extends Exception> rejection, Property property) throws Exception {
        int accepted = 0;
        for (int seed = 0; seed < 500; seed++) {
            try {
                property.check(new RandomText(seed));
                accepted++;
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            } catch (Exception e) {
                if (!rejection.isInstance(e)) {
                    throw e;
                }
            }
        }
        assertThat(accepted).as("accepted inputs").isGreaterThan(20);
    }
}
