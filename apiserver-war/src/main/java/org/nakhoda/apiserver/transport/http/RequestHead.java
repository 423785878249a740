package org.nakhoda.apiserver.transport.http;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.nakhoda.apiserver.request.RequestUri;

/**
 * A request without its body, as an HTTP engine has read it.
 *
 * @param headers in the order given, their names in lower case
 * @param certificate that the client has proved to be its own, of one of the cluster's authorities; or null
 * @param address of the client
 */
public record RequestHead(
        String method,
        RequestUri uri,
        List<Map.Entry<String, String>> headers,
        X509Certificate certificate,
        String address) {
    private static final int BYTES_OF_AN_ENTRY = 128;

    /** The first value; null if there is none. */
    public String header(String lowerCaseName) {
        for (Map.Entry<String, String> header : headers) {
            if (header.getKey().equals(lowerCaseName)) {
                return header.getValue();
            }
        }
        return null;
    }

    /** About how much memory it takes, in bytes. */
    public int size() {
        int size = method.length()
                + uri.path().length()
                + (uri.query() == null ? 0 : uri.query().length());
        for (Map.Entry<String, String> header : headers) {
            size += BYTES_OF_AN_ENTRY
                    + header.getKey().length()
                    + header.getValue().length();
        }
        return size;
    }
}
