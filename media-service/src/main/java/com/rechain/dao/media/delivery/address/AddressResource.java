package com.rechain.dao.media.delivery.address;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route that returns the download URLs ("addresses") of uploaded files. */
@Path("/api/v1/uploads/addresses")
@Tag(name = "uploads")
@Authenticated
@RunOnVirtualThread
public class AddressResource {
    private final DownloadUrls addresses;
    private final CurrentCaller caller;

    AddressResource(DownloadUrls addresses, CurrentCaller caller) {
        this.addresses = addresses;
        this.caller = caller;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "findFileAddresses",
            summary = "Tells the addresses of files",
            description =
                    "For all files of a page at once, at most 200. Files that the caller may not read are left out. Addresses"
                            + " of files in private spaces work without an access token for one to two hours.")
    @APIResponseSchema(
            value = AddressesView.class,
            responseDescription = "The addresses, in the order of the request")
    @Problems("membership-unknown")
    public Response addresses(@NotNull @Valid AddressesRequest request) {
        return Ok.privateNoStore(addresses.findUrls(request.keys(), caller.require().userId()));
    }
}
