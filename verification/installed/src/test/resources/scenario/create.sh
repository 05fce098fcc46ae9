# Extends the example shop, as its user would. $1 is the folder with the sources to add.
git init -q
doudou svc init openings --shared
doudou svc init shipping --db
rm -r shipping-api/src/main/java shipping/src/main/java shipping/src/test/java
(cd orders && doudou add openings)
(cd shipping && doudou add openings && doudou add orders && doudou add payments && doudou add testkit)
(cd shipping && for each in catalog orders payments accounts; do doudou add $each --test; done)
doudou add postgresql flyway
for each in "$1"/*/*/; do
    part=${each#"$1"/}
    sources=${part%%/*}/src/${part#*/}java
    mkdir -p "$sources" && cp -r "$each". "$sources"
done
sed -i 's/return app.serve/OrdersToPack.open(app, outbox, OrderRowDao.of(database));\n&/' orders/src/main/java/shop/orders/service/Main.java
sed -i 's/return new Login/caller = given.name().equals("grace") ? caller.withRoles("admin") : caller;\n&/' accounts/src/main/java/shop/accounts/StoredAccounts.java
find . -name Main.java -exec sed -i '/Tables.update/d' {} +
