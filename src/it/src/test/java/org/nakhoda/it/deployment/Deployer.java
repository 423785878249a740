package org.nakhoda.it.deployment;

import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The main class of a Payara Micro that does what a line of its input says, and answers with a line that begins with {@link #DONE}:
 * {@code deploy}, {@code undeploy}, or anything else. Each answer names the threads that there are. Payara is on the class path of
 * that process alone, and so it is called by reflection.
 */
public final class Deployer {
    static final String DONE = "done: ";

    private Deployer() {}

    /** @param arguments the WAR, then Payara's own */
    public static void main(String[] arguments) throws Exception {
        Object payara = Class.forName("fish.payara.micro.boot.PayaraMicroLauncher")
                .getMethod("create", String[].class)
                .invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
        Object runtime = payara.getClass().getMethod("getRuntime").invoke(payara);
        Class<?> commands = Class.forName("fish.payara.micro.PayaraMicroRuntime");
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            if (order.equals("deploy")) {
                commands.getMethod("deploy", String.class, String.class, File.class)
                        .invoke(runtime, "nakhoda", "/", new File(arguments[0]));
            } else if (order.equals("undeploy")) {
                commands.getMethod("undeploy", String.class).invoke(runtime, "nakhoda");
            }
            System.out.println(DONE
                    + Thread.getAllStackTraces().keySet().stream()
                            .map(Thread::getName)
                            .sorted()
                            .toList());
        }
        System.exit(0);
    }
}
