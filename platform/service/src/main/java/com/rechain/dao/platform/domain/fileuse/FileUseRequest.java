package com.rechain.dao.platform.domain.fileuse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;

/**
 * media-service's question which uploaded files a service still uses.
 *
 * @param keys the hashes of the files' keys, at most 500
 */
public record FileUseRequest(
        @NotNull @Size(max = 500)
                List<@NotNull @Pattern(regexp = "[a-z2-7]{32}", message = "must be a hash") String>
                        keys) {}
