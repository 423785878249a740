package org.nakhoda.apiserver.proxy;

import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.status.ApiException;

/** The check of the address to which the API's proxy connects. Nodes and tenants write such addresses, so no name is ever resolved. */
final class ProxyAddressCheck {
    private ProxyAddressCheck() {}

    /**
     * Rejects the addresses that mean the API server's own machine or its link.
     *
     * @return the address that was checked, which is the one to connect to
     * @throws ApiException BAD_REQUEST
     */
    static IpAddress require(String text) {
        return IpAddress.tryParse(text)
                .filter(IpAddress::isGlobalUnicast)
                .orElseThrow(
                        () -> ApiException.badRequest(
                                "address " + text
                                        + " is not allowed: the proxy connects only to IP addresses that are not loopback, link-local, multicast or unspecified"));
    }
}
