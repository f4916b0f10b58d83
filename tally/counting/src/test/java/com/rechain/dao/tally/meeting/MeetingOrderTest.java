package com.rechain.dao.tally.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.meeting.MeetingOrder.Breach;
import com.rechain.dao.tally.meeting.MeetingOrder.Ending;
import com.rechain.dao.tally.meeting.MeetingOrder.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MeetingOrderTest {

    private final MeetingOrder order = new MeetingOrder();

    static List<String> meetings() throws IOException {
        return Files.readAllLines(Path.of("../../contracts/meeting-order.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("meetings")
    void onlyTheLastStepBreaksARule(String meeting) {
        String[] parts = meeting.split(": ", -1);
        List<String> steps = List.of(parts[0].split(" ", -1));

        steps.subList(0, steps.size() - 1).forEach(step -> assertThat(take(step)).isEmpty());

        assertThat(take(steps.getLast()).map(Breach::name).orElse("none")).isEqualTo(parts[1]);
    }

    private Optional<Breach> take(String step) {
        UUID first = new UUID(0, step.charAt(0));
        UUID second = new UUID(0, step.charAt(1));
        return switch (step.replaceFirst("^[ab]?\\d?(\\W|x|o)$", "$1")) {
            case "hall", "postal" -> order.notice(step.equals("postal"));
            case "officers" -> order.officers();
            case "corrected" -> order.corrected();
            case "o" -> order.ended(first, Ending.EMPTY);
            case "minutes" -> order.minutes();
            case "!" -> order.amended(first);
            case "+" -> order.opened(first, second, Question.MOTION, false);
            case "@" -> order.opened(first, second, Question.MOTION, true);
            case "~" -> order.opened(first, second, Question.AMENDMENT, false);
            case "*" -> order.opened(first, second, Question.SECOND_ROUND, false);
            case "=" -> order.ended(first, Ending.DECIDED);
            case "?" -> order.ended(first, Ending.SEALED);
            case "x" -> order.ended(first, Ending.CANCELED);
            default -> throw new IllegalArgumentException(step);
        };
    }
}
