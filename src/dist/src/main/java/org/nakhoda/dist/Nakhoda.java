package org.nakhoda.dist;

import java.util.List;
import org.nakhoda.dist.command.RootCommand;
import org.nakhoda.dist.output.EscapingPrintStream;

/** The launcher's entry; the script {@code nakhoda} hands over to it. */
public final class Nakhoda {
    private Nakhoda() {}

    public static void main(String[] arguments) {
        // a key store's password is random and lies beside it: to make guessing it slow only slows each start
        for (String what : List.of("keyPbe", "certPbe", "mac")) {
            System.setProperty("keystore.pkcs12." + what + "IterationCount", "1");
        }
        System.setOut(new EscapingPrintStream(System.out));
        System.setErr(new EscapingPrintStream(System.err));
        System.exit(RootCommand.execute(arguments));
    }
}
