import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import org.openapitools.client.ApiClient;

/** Makes a client from a contract with closed enums read the values that it does not know as null. */
public class NewEnumValues extends DeserializationProblemHandler {
    public static void readAsNull(ApiClient client) {
        client.setObjectMapper(client.getObjectMapper().addHandler(new NewEnumValues()));
    }

    @Override
    public Object handleInstantiationProblem(
            DeserializationContext context, Class<?> type, Object value, Throwable cause) {
        return type.isEnum() && !choosesStepType(type, value) ? null : NOT_HANDLED;
    }

    /**
     * The client finds the type of a result's step by trying each type until one accepts the code.
     * New codes belong to ReasonStep, and only OutcomeStep is tried after it.
     */
    private static boolean choosesStepType(Class<?> type, Object value) {
        return type.getName().endsWith(".ReasonStep$CodeEnum")
                ? "OUTCOME".equals(value)
                : type.getName().endsWith("Step$CodeEnum");
    }
}
