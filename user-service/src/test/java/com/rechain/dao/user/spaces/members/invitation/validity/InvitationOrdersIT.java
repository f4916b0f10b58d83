package com.rechain.dao.user.spaces.members.invitation.validity;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes steps in every order, and compares after each one what is pending and who is a member with
 * {@link ExpectedSpace}. At the end the guest tries every invitation that was ever sent.
 */
@QuarkusTest
class InvitationOrdersIT {
    @Inject Stage stage;

    @ParameterizedTest(name = "after {0}: {1}")
    @CsvSource({
        "'', INVITE_HANDLE SENDER_TO_ADMIN RESTORE_SENDER OPEN_LINK",
        "INVITE_HANDLE, SENDER_TO_MEMBER RESTORE_SENDER RESEND OPEN_LINK",
        "'', INVITE_HANDLE SENDER_LEAVES RESTORE_SENDER OPEN_LINK",
        "INVITE_HANDLE, REMOVE_SENDER RESTORE_SENDER OPEN_LINK",
        "INVITE_HANDLE, BAN_SENDER RESTORE_SENDER OPEN_LINK",
        "INVITE_HANDLE, SUSPEND_SENDER RESTORE_SENDER OPEN_LINK",
        "INVITE_HANDLE, ERASE_SENDER RESEND OPEN_LINK",
        "'', INVITE_HANDLE INVITE_ADDRESS CONFIRM RESEND",
        "'', INVITE_HANDLE INVITE_ADDRESS CONFIRM DECLINE",
        "'', INVITE_HANDLE INVITE_ADDRESS CONFIRM SENDER_TO_MEMBER",
        "'', INVITE_ADDRESS CONFIRM ADMIT LEAVE",
        "'', INVITE_HANDLE ADMIT REMOVE RESEND",
        "'', INVITE_ADDRESS CONFIRM BAN LIFT_BAN",
        "CONFIRM, INVITE_HANDLE BAN LIFT_BAN RESEND",
        "'', INVITE_HANDLE INVITE_ADDRESS CONFIRM ERASE",
        "CONFIRM, INVITE_ADDRESS INVITE_HANDLE NEW_ADDRESS BAN",
        "CONFIRM, INVITE_ADDRESS OPEN_LINK REMOVE OPEN_LINK",
        "LIST, ACCEPT REMOVE LIST CONFIRM",
        "LIST, ACCEPT LEAVE LIST INVITE_HANDLE",
        "LIST CONFIRM, DECLINE TAKE_BACK LIST INVITE_HANDLE",
    })
    void whatHasEndedDoesNotComeBack(String first, String inEveryOrder) {
        Set<List<Step>> different = new HashSet<>();
        for (List<Step> order : Orders.of(steps(inEveryOrder))) {
            List<Step> steps = new ArrayList<>(steps(first));
            steps.addAll(order);
            steps.add(Step.ACCEPT);
            if (different.add(withRequests(steps))) {
                compare(steps);
            }
        }
    }

    /** Orders that differ only in steps without a request are the same to the service. */
    private static List<Step> withRequests(List<Step> steps) {
        ExpectedSpace expected = new ExpectedSpace();
        List<Step> taken = new ArrayList<>();
        for (Step step : steps) {
            if (expected.allows(step)) {
                expected.take(step);
                taken.add(step);
            }
        }
        return taken;
    }

    private void compare(List<Step> steps) {
        RealSpace real = new RealSpace(stage, steps.contains(Step.OPEN_LINK));
        ExpectedSpace expected = new ExpectedSpace();
        List<Step> taken = new ArrayList<>();
        for (Step step : steps) {
            real.take(step);
            expected.take(step);
            taken.add(step);

            assertThat(
                            real.invitations().stream()
                                    .map(one -> one.state() == InvitationState.PENDING)
                                    .toList())
                    .as("pending after %s", taken)
                    .isEqualTo(expected.pending());
            assertThat(real.role()).as("role after %s", taken).isEqualTo(expected.role());
        }
    }

    private static List<Step> steps(String names) {
        return Pattern.compile(" ")
                .splitAsStream(names)
                .filter(name -> !name.isEmpty())
                .map(Step::valueOf)
                .toList();
    }
}
