package com.rechain.dao.media.delivery.address;

import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The URLs of the requested files that the caller may read. */
@Schema(name = "FileAddresses")
public record AddressesView(List<Address> addresses) {
    /**
     * The URL of a file. To get a picture in another width or format, append it to the path.
     *
     * @param query the signature parameters; null if the URL needs none
     * @param expiresAt null if the URL does not expire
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
