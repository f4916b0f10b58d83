package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.user.spaces.imports.list.ListCell;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A list of weights with corrections, for a preview. */
@Schema(name = "WeightListRequest")
public record WeightListRequest(
        @Schema(description = "The file in Base64", examples = "YWRhLDI1MA==") @NotNull String file,
        @Schema(description = "Texts that replace cells of the file") @Size(max = 5_000)
                @Nullable List<@NotNull @Valid ListCell> corrections) {}
