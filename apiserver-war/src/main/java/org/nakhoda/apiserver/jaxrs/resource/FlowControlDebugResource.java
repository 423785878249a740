package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.flowcontrol.FlowControlDumps;

/** The state of API Priority and Fairness, as tables. */
@Path("debug/api_priority_and_fairness")
public final class FlowControlDebugResource {
    private final FlowControlDumps dumps;

    public FlowControlDebugResource(FlowControlDumps dumps) {
        this.dumps = dumps;
    }

    @GET
    @Path("dump_priority_levels")
    public ApiResponse priorityLevels() {
        return dumps.priorityLevels();
    }

    @GET
    @Path("dump_queues")
    public ApiResponse queues() {
        return dumps.queues();
    }

    @GET
    @Path("dump_requests")
    public ApiResponse requests() {
        return dumps.requests();
    }
}
