package com.rechain.dao.user.identity.contact;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;

/** Serves contact details to notification-service. The gateway does not route it. */
@Path("/internal/v1/contacts")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalContactResource {
    private final Contacts contacts;

    InternalContactResource(Contacts contacts) {
        this.contacts = contacts;
    }

    /** The requested account ids, at most a thousand. */
    public record ContactsRequest(@NotNull @Size(max = 1000) List<@NotNull UUID> ids) {}

    /** The contacts of the active accounts. Suspended and closed accounts are left out. */
    public record ContactsView(List<ContactView> contacts) {}

    @POST
    public ContactsView contacts(@NotNull @Valid ContactsRequest request) {
        return new ContactsView(contacts.findActive(request.ids()));
    }
}
