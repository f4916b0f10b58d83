package com.rechain.dao.user.support;

import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import io.restassured.path.json.JsonPath;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The mails that the service has asked notification-service to send. */
public record RequestedMails(BackingServices backing) {
    /** Waits for a mail of this kind to the person, and returns all kinds that they got so far. */
    public List<String> await(Person person, String kind) {
        return await(person.email(), kind);
    }

    public List<String> await(String address, String kind) {
        KafkaProbe probe = new KafkaProbe(backing);
        Predicate<ConsumerRecord<String, String>> theirs =
                event ->
                        KafkaProbe.type(event).equals("mail.requested.v1")
                                && event.value().contains(address);
        EventContract.assertKept(
                "mail.requested.v1",
                probe.await("user-events", theirs.and(event -> event.value().contains(kind)))
                        .value());
        return probe.all("user-events", theirs).stream()
                .map(event -> JsonPath.from(event.value()).getString("kind"))
                .toList();
    }
}
