package caller;

import shop.client.ApiClient;
import shop.client.ApiException;
import shop.client.PageQuery;
import shop.client.ShopApi;

public class Caller {
    public static void main(String[] args) throws ApiException {
        var client = new ApiClient();
        client.updateBaseUri(args[0]);
        var shop = new ShopApi(client);

        var page = shop.pageItems(new PageQuery().pageNo(1).size(2));
        System.out.println(page.getItems().size() + " of " + page.getTotal());
        try {
            shop.getItem(99);
        } catch (ApiException failure) {
            System.out.println(failure.getCode() + " " + failure.getResponseBody());
        }
    }
}
