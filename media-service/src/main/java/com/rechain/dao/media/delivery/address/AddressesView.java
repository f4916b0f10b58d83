package com.rechain.dao.media.delivery.address;

import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The addresses of those files that the caller may read. */
@Schema(name = "FileAddresses")
public record AddressesView(List<Address> addresses) {
    /**
     * The address of a file. For another width or format of a picture, append it to the path.
     *
     * @param query null if the address needs none
     * @param expiresAt null if the address works without a limit
     */
    @Schema(name = "FileAddress")
    public record Address(
            String key,
            @Schema(examples = "/files/mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c")
                    String path,
            @Schema(description = "Without ?. Null if the path is enough") @Nullable String query,
            @Schema(description = "When the address stops working. Null if it does not")
                    @Nullable Instant expiresAt) {}
}
