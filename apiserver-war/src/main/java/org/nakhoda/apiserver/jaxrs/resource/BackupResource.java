package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.registry.backup.BackupEndpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** A backup of all objects and their history. */
@Path("nakhoda/backup")
public final class BackupResource {
    private final BackupEndpoint backups;

    public BackupResource(BackupEndpoint backups) {
        this.backups = backups;
    }

    @GET
    public ApiResponse get(@Context ApiRequest request) {
        return backups.backup(request);
    }
}
