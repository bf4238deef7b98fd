package org.nonos.mesh.admin.expose;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;

/** The calls for TCP services exposed in the mesh. */
public final class ExposeApi {

    private ExposeApi() {}

    /** The exposed services. */
    public static Call<ServicesJson> list() {
        return Call.get(ServicesJson.class, "services");
    }

    /** Exposes a local port. */
    public static Call<ServiceJson> add(NewServiceJson service) {
        return Call.post(ServiceJson.class, "services").json(service);
    }

    /** Sets who may reach a service; an empty list means everyone. */
    public static Call<ServiceJson> allow(String serviceId, List<String> clientKeys) {
        return Call.put(ServiceJson.class, "services/{id}/clients", serviceId)
                .json(new ClientsJson(new ArrayList<@Nullable String>(clientKeys)));
    }

    /** Serves a service again that was restored from a backup. */
    public static Call<ServiceJson> confirm(String serviceId) {
        return Call.post(ServiceJson.class, "services/{id}/confirm", serviceId).repeatable();
    }

    /** Removes a service. */
    public static Call<NoContent> remove(String serviceId) {
        return Call.delete("services/{id}", serviceId);
    }

    /** The key with which the owner of a service can authorise this node. */
    public static Call<ClientKeyJson> clientKey(String address) {
        return Call.get(ClientKeyJson.class, "services/client-keys/{address}", address);
    }
}
