package org.nakhoda.apiserver.request;

import java.util.List;

/**
 * Tells from its path whether a request is proxied to another server. Of those, the end of the path and the body are that server's matter:
 * neither is read here.
 */
@FunctionalInterface
public interface ProxiedPathMatcher {

    /**
     * @param path its segments
     * @return how many of the path's segments have a meaning here; 0 if the request is not passed on
     */
    int segments(List<String> path);
}
