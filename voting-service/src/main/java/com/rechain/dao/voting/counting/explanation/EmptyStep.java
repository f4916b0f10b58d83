package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.rechain.dao.tally.outcome.EmptySeats;
import java.util.List;

/** A step in the explanation of an election: how many seats stay empty for one reason. */
record EmptyStep(int seats, EmptySeats.Cause reason) implements Step {

    static EmptyStep of(EmptySeats empty) {
        return new EmptyStep(empty.seats(), empty.reason());
    }

    /** Always empty. It gives this step the JSON shape of a {@link ReasonStep}. */
    @JsonProperty("options")
    List<Option> options() {
        return List.of();
    }

    @Override
    public StepCode code() {
        return StepCode.SEATS_EMPTY;
    }

    @Override
    public String text() {
        String why =
                switch (reason) {
                    case TIE -> "because of a tie";
                    case SECOND_ROUND -> "until the second round";
                    case TOO_FEW_VOTES -> "because no other candidate has enough votes";
                    case WITHDRAWN -> "because too few candidates are left";
                    case NO_CANDIDATE -> "because too few candidates have stood";
                };
        return "%d %s empty %s.".formatted(seats, seats == 1 ? "seat stays" : "seats stay", why);
    }
}
