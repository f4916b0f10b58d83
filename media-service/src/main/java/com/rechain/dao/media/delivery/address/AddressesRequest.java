package com.rechain.dao.media.delivery.address;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The keys of the files whose URLs are requested. */
@Schema(name = "FileAddressesRequest")
public record AddressesRequest(
        @Schema(description = "The keys of files, as texts and views have them")
                @NotNull
                @Size(max = 200)
                List<@NotNull @Size(max = 80) String> keys) {}
