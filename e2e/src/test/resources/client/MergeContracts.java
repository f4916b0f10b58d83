import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.gateway.content.openapi.CombinedOpenApi;
import com.rechain.dao.gateway.request.route.Service;
import java.io.File;

/**
 * Prints what the gateway would serve as /openapi.json for the contracts in a folder. It runs on the
 * gateway's class path. Argument: the folder.
 */
public class MergeContracts {
    public static void main(String[] args) throws Exception {
        var yaml = new YAMLMapper();
        var combined = new CombinedOpenApi("REChain DAO", "released", "");
        for (Service service : Service.values()) {
            combined.add(service.label(), yaml.readTree(new File(args[0], service.label() + ".yaml")));
        }
        combined.add("gateway", yaml.readTree(new File(args[0], "gateway.yaml")));
        System.out.write(yaml.writeValueAsBytes(combined.document()));
        System.out.flush();
    }
}
