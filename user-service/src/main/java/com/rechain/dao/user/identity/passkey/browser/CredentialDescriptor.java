package com.rechain.dao.user.identity.passkey.browser;

import com.rechain.dao.platform.encoding.Base64Url;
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
        return new CredentialDescriptor("public-key", Base64Url.encode(credentialId), transports);
    }
}
