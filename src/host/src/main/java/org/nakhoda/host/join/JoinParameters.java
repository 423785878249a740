package org.nakhoda.host.join;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.host.UserErrorException;

/** The parameters in the command that {@code nakhoda token} prints. */
public record JoinParameters(URI server, BootstrapToken token, CaCertHash hash) {
    private static final int DEFAULT_PORT = 6443;

    /** @throws UserErrorException if a part is missing; the line, which has a secret, is not repeated */
    public static JoinParameters parse(String line) throws UserErrorException {
        return new JoinParameters(
                url(part(line, "https://", "(https://[^\\s\"']+)")),
                BootstrapToken.parse(part(line, "--token", "--token[=\\s]+([\\w.]+)")),
                CaCertHash.parse(part(line, "--ca-hash", "--ca-hash[=\\s]+([\\w:]+)")));
    }

    private static String part(String line, String name, String pattern) throws UserErrorException {
        Matcher found = Pattern.compile(pattern).matcher(line);
        if (!found.find()) {
            throw new UserErrorException(
                    "join: " + name + " is missing; set it to the whole line that `nakhoda token` prints");
        }
        return found.group(1);
    }

    /** @param text a master's address, with or without scheme and port */
    public static URI url(String text) throws UserErrorException {
        try {
            URI url = URI.create(text.contains("://") ? text : "https://" + text);
            if ("https".equals(url.getScheme())
                    && url.getHost() != null
                    && url.getPath().matches("/?")) {
                int port = url.getPort() < 0 ? DEFAULT_PORT : url.getPort();
                return URI.create("https://" + url.getHost() + ":" + port);
            }
        } catch (IllegalArgumentException e) {
            throw new UserErrorException(
                    "\"" + text + "\" is not the URL of an API server, such as https://10.0.0.5:6443");
        }
        throw new UserErrorException("\"" + text + "\" is not the URL of an API server, such as https://10.0.0.5:6443");
    }
}
