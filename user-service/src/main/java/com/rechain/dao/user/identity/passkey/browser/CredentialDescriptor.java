package com.rechain.dao.user.identity.passkey.browser;

import java.util.Base64;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Identifies a passkey to a browser. */
@Schema(name = "PublicKeyCredentialDescriptorJSON")
public record CredentialDescriptor(
        @Schema(examples = "public-key") String type,
        @Schema(description = "Base64url") String id,
        List<String> transports) {
    public CredentialDescriptor {
        transports = List.copyOf(transports);
    }

    public static CredentialDescriptor of(byte[] credentialId, List<String> transports) {
        return new CredentialDescriptor("public-key", base64(credentialId), transports);
    }

    /** Encodes as base64url without padding, which browsers expect. */
    public static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
